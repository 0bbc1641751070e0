/** Converts a diagram to PNG without a browser. It is a bundle of its own, because renderer and fonts are large. */

import { crc32 } from 'node:zlib';
import regular from '@expo-google-fonts/open-sans/400Regular/OpenSans_400Regular.ttf';
import semiBold from '@expo-google-fonts/open-sans/600SemiBold/OpenSans_600SemiBold.ttf';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import renderer from '@resvg/resvg-wasm/index_bg.wasm';
import { generator } from '../util/generator';

const family = 'Open Sans';

/** Letters that the font lacks: other scripts than Latin, Greek, Cyrillic and Hebrew, and emoji. */
const unknownLetters =
  /[^\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{Script=Hebrew}\p{Script=Common}\p{Script=Inherited}]|\p{Emoji_Presentation}/u;

/** Whether a text has letters that a PNG file leaves out. */
export function hasUnknownLetters(text: string): boolean {
  return unknownLetters.test(text);
}

let ready: Promise<void> | undefined;

/**
 * Renders an SVG with `scale` pixels for each px. It uses the bundled Open Sans, so the image is the same on every
 * computer, and loads nothing.
 */
export async function toPng(svg: string, scale: number): Promise<Uint8Array> {
  ready ??= initWasm(renderer);
  await ready;
  const drawing = new Resvg(svg, {
    fitTo: { mode: 'zoom', value: scale },
    font: { fontBuffers: [regular, semiBold], defaultFontFamily: family, sansSerifFamily: family },
  });
  return withSoftware(drawing.render().asPng());
}

/** The signature of a PNG file and its first chunk, which must stay first. */
const headerBytes = 33;

/** Adds the text chunk that names the program (PNG specification, section 11.3.3). */
function withSoftware(png: Uint8Array): Uint8Array {
  const data = Buffer.from(`Software\0${generator}`);
  const chunk = Buffer.concat([Buffer.from('tEXt'), data]);
  const integer = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
  const parts = [integer(data.length), chunk, integer(crc32(chunk))];
  return Buffer.concat([png.subarray(0, headerBytes), ...parts, png.subarray(headerBytes)]);
}
