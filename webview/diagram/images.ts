/** The view as PNG, for a file or the clipboard. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import { pngScale } from '../../src/diagram/formats/pixels';
import type { PanelHost, SendFromPanel } from './host';

/** Converts an exported SVG file to PNG, because only the page has a canvas. Rejects if the browser cannot draw it. */
async function svgToPng(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    await image.decode();
    const { naturalWidth: width, naturalHeight: height } = image;
    const scale = pngScale({ width, height });
    const canvas = new OffscreenCanvas(Math.round(width * scale), Math.round(height * scale));
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await canvas.convertToBlob({ type: 'image/png' });
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

async function sendPng(svg: string, send: SendFromPanel): Promise<void> {
  try {
    const png = await svgToPng(svg);
    send({ type: 'png', bytes: new Uint8Array(await png.arrayBuffer()) });
  } catch (error) {
    send({ type: 'problem', message: String(error) });
    send({ type: 'png', bytes: null });
  }
}

/** A browser only allows this right after a key or click, so the clipboard gets the promise of a picture. */
async function copyPng(svg: Promise<string>, send: SendFromPanel): Promise<void> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': svg.then(svgToPng) })]);
    send({ type: 'copied' });
  } catch {
    send({ type: 'notCopied' });
  }
}

/** Converts the pictures that the extension sends. Returns the function for *Copy Picture*. */
export function useImages({ listen, send }: PanelHost): () => void {
  const onPicture = useRef<(svg: string) => void>(undefined);
  useLayoutEffect(() => {
    listen((message) => {
      if (message.type === 'rasterize') void sendPng(message.svg, send);
      if (message.type === 'picture') onPicture.current?.(message.svg);
    });
  }, []);
  return () => {
    void copyPng(new Promise((resolve) => (onPicture.current = resolve)), send);
    send({ type: 'copyPicture' });
  };
}
