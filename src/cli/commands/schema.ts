/** `hacluster schema`: describes the language, as data for other tools or as text. */

import { schemaToJson, schemaToText } from '../../interchange/schema';
import { answer, json, type CommandOutcome, type SchemaCall } from '../call';

export function schema({ format }: SchemaCall): CommandOutcome {
  return answer(format === 'json' ? json(schemaToJson()) : schemaToText(), true);
}
