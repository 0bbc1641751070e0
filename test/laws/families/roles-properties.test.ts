import { checkFamily } from '../check-family';

checkFamily('roles');
