import { checkFamily } from '../check-family';

checkFamily('mistakes');
