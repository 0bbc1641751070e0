import { checkFamily } from '../check-family';

checkFamily('databases');
