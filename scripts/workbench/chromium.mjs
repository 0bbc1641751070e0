// Finds a browser for the tests: an installed one, or else Debian's, which is unpacked without the rights of root.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { PlainError } from '../lib/plain-error.mjs';
import { findOnPath } from '../lib/which.mjs';
import { download, downloadFolder, runStep } from './downloads.mjs';

/** @typedef {Pick<import('playwright-core').LaunchOptions, 'channel' | 'executablePath' | 'env'>} Chromium */

/** Programs that playwright-core can drive. The headless shell is the fastest: see `frames.mjs`. */
const programs = ['chromium-headless-shell', 'chromium', 'google-chrome', 'google-chrome-stable'];

/** On Windows and macOS, browsers are not in PATH. playwright-core finds them in these places by their channel. */
const channels = {
  msedge: ['LOCALAPPDATA', 'PROGRAMFILES', 'PROGRAMFILES(X86)']
    .filter((name) => process.env[name])
    .map((name) => path.join(process.env[name], 'Microsoft/Edge/Application/msedge.exe')),
  chrome: ['/Applications/Google Chrome.app'],
};

const folder = downloadFolder('chromium');

/** Only the fonts of the download are used, so that text has the same width on every computer. */
const fontSettings = `<fontconfig>
  <dir prefix="relative">usr/share/fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
  <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
  <match><edit name="family" mode="append_last"><string>Open Sans</string></edit></match>
</fontconfig>
`;

/** @param {string} root contains the unpacked packages @returns {Chromium} */
function unpackedChromium(root) {
  const libraries = ['lib', 'usr/lib']
    .map((name) => path.join(root, name))
    .filter((parent) => existsSync(parent))
    .flatMap((parent) => readdirSync(parent).map((name) => path.join(parent, name)))
    .filter((place) => place.includes('-linux-gnu', root.length))
    .flatMap((place) => [place, path.join(place, 'pulseaudio')]);
  return {
    executablePath: path.join(root, 'usr/lib/chromium/chromium-headless-shell'),
    env: { ...process.env, LD_LIBRARY_PATH: libraries.join(':'), FONTCONFIG_FILE: path.join(root, 'fonts.conf') },
  };
}

/**
 * Unpacks the browser, its fonts, and the libraries that this computer lacks. apt reads the system's sources and checks
 * their signatures, but writes only to `scratch`.
 * @param {string} scratch
 */
function fromDebian(scratch) {
  const [lists, archives, root, settings] = ['lists', 'archives', 'root', 'apt.conf'].map((name) =>
    path.join(scratch, name),
  );
  for (const place of [lists, archives]) mkdirSync(path.join(place, 'partial'), { recursive: true });
  // These hooks would update the system's own caches.
  writeFileSync(settings, '#clear APT::Update;\n');
  const options = [`Dir::State::Lists=${lists}`, `Dir::Cache=${scratch}`, `Dir::Cache::Archives=${archives}`];
  const apt = [...options, 'Debug::NoLocking=1', 'Acquire::Retries=3'].flatMap((option) => ['-o', option]);
  apt.push('-qq', '-c', settings);
  runStep('apt-get', [...apt, 'update']);
  const onlyDownload = ['install', '--download-only', '--reinstall', '--no-install-recommends'];
  runStep('apt-get', [...apt, ...onlyDownload, 'chromium-headless-shell', 'fonts-open-sans', 'fonts-dejavu-core']);
  // The C library has to match the system's loader.
  for (const name of readdirSync(archives).filter((file) => file.endsWith('.deb') && !file.startsWith('libc6_')))
    runStep('dpkg-deb', ['--extract', path.join(archives, name), root]);
  writeFileSync(path.join(root, 'fonts.conf'), fontSettings);
  const { executablePath, env } = unpackedChromium(root);
  runStep(executablePath, ['--version'], env);
  return root;
}

/** @returns {Chromium | undefined} the one in the environment variable `CHROMIUM`, an installed one, or the download */
export function findChromium() {
  if (process.env['CHROMIUM']) return { executablePath: process.env['CHROMIUM'] };
  const channel = Object.keys(channels).find((name) => channels[name].some((place) => existsSync(place)));
  if (channel) return { channel };
  const executablePath = programs.map(findOnPath).find((file) => file !== undefined);
  if (executablePath) return { executablePath };
  return existsSync(folder) ? unpackedChromium(folder) : undefined;
}

export const howToGetChromium =
  'Install Chromium or Google Chrome (on Windows: Microsoft Edge), or name its program in the environment variable CHROMIUM.';

/** @returns {Chromium | undefined} that of `findChromium`, after a download if one is needed and possible */
export function installChromium() {
  if (findChromium() === undefined && findOnPath('apt-get')) {
    console.log("No browser is installed. Unpacking Debian's Chromium for the tests (300 MB or more, once)…");
    try {
      download(folder, fromDebian);
    } catch (error) {
      if (!(error instanceof PlainError)) throw error;
      console.log(error.message);
    }
  }
  return findChromium();
}
