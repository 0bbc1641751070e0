/** `hacluster schema`: describes the language, as data for other tools or as text. */

import { schemaToJson, schemaToText } from '../../interchange/schema';
import { printedOutcome, formatJson, type CommandOutcome, type SchemaCall } from '../call';

export function schemaCommand({ format }: SchemaCall): CommandOutcome {
  return printedOutcome(format === 'json' ? formatJson(schemaToJson()) : [schemaToText().trimEnd()], true);
}
