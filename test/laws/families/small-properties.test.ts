import { checkFamily } from '../check-family';

checkFamily('small');
