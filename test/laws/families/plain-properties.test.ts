import { checkFamily } from '../check-family';

checkFamily('plain');
