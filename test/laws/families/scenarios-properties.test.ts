import { checkFamily } from '../check-family';

checkFamily('scenarios');
