import { checkFamily } from '../check-family';

checkFamily('infrastructure');
