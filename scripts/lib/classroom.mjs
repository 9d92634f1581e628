/**
 * Classroom mode (`--class`): chooses the network address, the scenario or lesson to open, and the instructions to
 * print.
 */
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LOOPBACK, ROOT, exitWithError } from './project.mjs';

/** @typedef {typeof import('../../src/cli/classroom')} Classroom */

/**
 * Exits with an error message if there is no network, or if the scenario or lesson cannot be opened.
 * @param {{ port: number, source: string | undefined, host: string | undefined, commandName: string }} options
 */
export async function prepareClassroom({ port, source, host, commandName }) {
  const built = await import(pathToFileURL(join(ROOT, 'dist-cli/library.js')).href);
  /** @type {Classroom} */
  const {
    LESSON_FILE,
    describeLinkReach,
    listLanAddresses,
    resolveStartContent,
    renderQrCode,
    createProcessIo,
  } = built.classroom;
  const [first, ...others] = host === undefined ? listLanAddresses(networkInterfaces()) : [host];
  const address =
    first ??
    exitWithError(
      'No local network was found. Connect to the same network as your students, or specify an address with --host.',
    );
  const opening =
    source === undefined
      ? null
      : await resolveStartContent(source, createProcessIo(ROOT)).catch(exitOnCliError);
  /** @type {(lesson: string | undefined, start?: string) => { opening?: string, documents?: Record<string, string> }} */
  const toServerOptions = (lesson, start = opening?.address) => ({
    ...(start !== undefined && { opening: start }),
    ...(lesson !== undefined && { documents: { [`/${LESSON_FILE}`]: lesson } }),
  });
  const url = `http://${address}:${port}/`;
  return {
    forTeacher: toServerOptions(opening?.lesson?.forTeacher),
    // On loopback, the teacher's server is the only one.
    forClass:
      address === LOOPBACK
        ? null
        : {
            host: address,
            port,
            ...toServerOptions(opening?.lesson?.forClass, opening?.addressForClass),
          },
    lines: [
      `Students can join at ${url}`,
      ...(process.stdout.isTTY ? ['', ...renderQrCode(url), ''] : []),
      `${describeLinkReach(url)} They work until you stop Conclave.`,
      ...(others.length > 0
        ? [
            "If students cannot connect, try one of this computer's other addresses:",
            ...others.map((other) => `  ${commandName} --class --host ${other}`),
          ]
        : []),
    ],
  };
}

/**
 * Exits with the message of a CLI error, and rethrows any other error.
 * @param {unknown} error
 * @returns {never}
 */
function exitOnCliError(error) {
  if (error instanceof Error && 'lines' in error) exitWithError(error.message);
  throw error;
}
