import { checkFamily } from '../check-family';

checkFamily('restores');
