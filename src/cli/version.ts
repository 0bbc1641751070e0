/** The version of the program, from package.json. */

export { version } from '../../package.json';
