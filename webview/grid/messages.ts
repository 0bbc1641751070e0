import type { Refusal } from '../../src/protocol/jobs';
import { isEither, isList, isNull, isNumber, isObject, isText, type Guard } from '../guards';

const isPlace = isObject({ uri: isText, line: isNumber });

export const isRefusal: Guard<Refusal> = isObject({ message: isText, place: isEither(isPlace, isNull) });

/** Links to declarations. */
export const isLinks = isList(isObject({ label: isText, uri: isText, line: isNumber }));
