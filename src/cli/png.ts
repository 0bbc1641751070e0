/** Converts a diagram to PNG without a browser. It is a bundle of its own, because renderer and fonts are large. */

import regular from '@expo-google-fonts/open-sans/400Regular/OpenSans_400Regular.ttf';
import semiBold from '@expo-google-fonts/open-sans/600SemiBold/OpenSans_600SemiBold.ttf';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import renderer from '@resvg/resvg-wasm/index_bg.wasm';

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
  return drawing.render().asPng();
}
