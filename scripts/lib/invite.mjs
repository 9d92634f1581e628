/** How a class gets to the page: which address it is served at, what it opens with, and what the room is shown. */
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LOOPBACK, ROOT, stop } from './project.mjs';

/** @typedef {typeof import('../../src/cli/classroom')} Classroom */

/**
 * Ends the process with its own words where there is no network, or nothing of that name to open.
 * @param {{ port: number, scene: string | undefined, host: string | undefined, call: string }} wanted
 */
export async function invite({ port, scene, host, call }) {
  const built = await import(pathToFileURL(join(ROOT, 'dist-cli/library.js')).href);
  /** @type {Classroom} */
  const { LESSON_FILE, addressesIn, openingOf, pictureOf, processIo } = built.classroom;
  const [first, ...others] = host === undefined ? addressesIn(networkInterfaces()) : [host];
  const address =
    first ??
    stop(
      'No local network was found. Connect to the same network as your students, or specify an address with --host.',
    );
  const opening =
    scene === undefined ? null : await openingOf(scene, processIo(ROOT)).catch(refuse);
  /** @param {string | undefined} lesson */
  const served = (lesson) => ({
    ...(opening && { opening: opening.address }),
    ...(lesson !== undefined && { documents: { [`/${LESSON_FILE}`]: lesson } }),
  });
  const url = `http://${address}:${port}/`;
  return {
    forTeacher: served(opening?.lesson?.forTeacher),
    // Nothing is left to be served where the class is on this very machine.
    forClass:
      address === LOOPBACK ? null : { host: address, port, ...served(opening?.lesson?.forClass) },
    lines: [
      `Students can join at ${url}`,
      ...(process.stdout.isTTY ? ['', ...pictureOf(url), ''] : []),
      ...(others.length > 0
        ? [
            "If students cannot connect, try one of this computer's other addresses:",
            ...others.map((other) => `  ${call} --class --host ${other}`),
          ]
        : []),
    ],
  };
}

/**
 * What was named cannot be opened: its own words say why.
 * @param {unknown} error
 * @returns {never}
 */
function refuse(error) {
  if (error instanceof Error && 'lines' in error) stop(error.message);
  throw error;
}
