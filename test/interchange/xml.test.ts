import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { element } from '../../src/diagram/paint/tree';
import { toXml } from '../../src/interchange/junit';
import { readXml } from '../support/xml';

/** An element with the text as an attribute and inside another element. */
const written = (text: string): string => toXml(element('a', { text }, [element('b', {}, [text])]));

const allowed = ['<', '>', '&', '"', "'", ']]>', '&amp;', '\t', '\n', '\r', ' ', 'a', 'é', '😀'];
const forbidden = ['\0', '\u001B', '\u0085', '\uFFFE'];

describe('XML text', () => {
  it.each([
    ['<a> & "b" \'c\'', '<a text="&lt;a&gt; &amp; &quot;b&quot; \'c\'">', '<b>&lt;a&gt; &amp; "b" \'c\'</b>'],
    ['one\r\ntwo\t', '<a text="one&#13;&#10;two&#9;">', '<b>one&#13;\ntwo\t</b>'],
    [']]>', '<a text="]]&gt;">', '<b>]]&gt;</b>'],
    ['\u0000\u001B\uFFFE\uD800', '<a text="\uFFFD\uFFFD\uFFFD\uFFFD">', '<b>\uFFFD\uFFFD\uFFFD\uFFFD</b>'],
  ])('writes %j so that nothing of it is markup', (text, around, inside) => {
    expect(written(text)).toBe(`<?xml version="1.0" encoding="UTF-8"?>\n${around}\n  ${inside}\n</a>\n`);
  });

  it('is read back as it was, except characters that XML forbids or discourages', () => {
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...allowed, ...forbidden)), (pieces) => {
        const [around, inside] = readXml(written(pieces.join('')));
        const shown = pieces.map((piece) => (forbidden.includes(piece) ? '\uFFFD' : piece)).join('');
        expect([around?.attributes['text'], inside?.text]).toEqual([shown, shown]);
      }),
    );
  });
});
