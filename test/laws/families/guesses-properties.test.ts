import { checkFamily } from '../check-family';

checkFamily('guesses');
