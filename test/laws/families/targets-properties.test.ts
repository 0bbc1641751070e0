import { checkFamily } from '../check-family';

checkFamily('targets');
