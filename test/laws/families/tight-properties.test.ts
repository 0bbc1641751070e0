import { checkFamily } from '../check-family';

checkFamily('tight');
