/**
 * Helpers for serving the app to a class: the machine's LAN addresses, a QR code of the URL, and
 * the scenario or lesson to open at startup.
 */
import type { NetworkInterfaceInfo } from 'node:os';
import { encode } from 'uqr';
import type { LoadedLesson } from '../lessons/index';
import { readLessonText, loadLessonCatalog } from '../lessons/index';
import { looksLikeLessonLink } from '../lessons/lessonLinkEncoding';
import { omitSpeakerNotes } from '../scenario/links/omitSpeakerNotes';
import { parseJsonFile } from '../scenario/parsing/parseJsonText';
import { findScenarioLibraryEntry, loadScenarioLibrary } from '../scenario/library/scenarioLibrary';
import { encodeShareLink } from '../scenario/links/shareLink';
import { looksLikeScenarioLink } from '../scenario/loadScenario';
import type { LoadedScenario } from '../scenario/loadScenario';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import type { Scenario } from '../scenario/types';
import { createInvalidInputError } from './exitCodesAndErrors';
import type { CliIo } from './stdioAndFileAccess';
import {
  createInputNotFoundError,
  loadLessonInput,
  loadScenarioInput,
  readFileIfExists,
} from './input/loadInput';
import { createStudentsCopy } from '../lessons/studentsCopy';
import { LINK_REACH_TEXTS, getLinkReach } from '../scenario/links/linkReach';

export { createProcessIo } from './stdioAndFileAccess';

type Interfaces = NodeJS.Dict<
  readonly Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal'>[]
>;

/** Container, virtual machine and VPN interfaces, which students are unlikely to reach. */
const VIRTUAL_INTERFACE_PATTERN =
  /^(docker|veth|br-|virbr|vbox|vmnet|vethernet|tun|tap|utun|wg|tailscale|zt)/i;

/**
 * A lower rank means that students are more likely to reach the address. Private home and school
 * networks come first.
 */
function rankAddress(name: string, address: string): number {
  if (VIRTUAL_INTERFACE_PATTERN.test(name)) return 3;
  if (address.startsWith('192.168.')) return 0;
  return /^(10|172\.(1[6-9]|2\d|3[01]))\./.test(address) ? 1 : 2;
}

/** Returns this machine's external IPv4 addresses, most likely reachable first. */
export function listLanAddresses(interfaces: Interfaces): readonly string[] {
  return Object.entries(interfaces)
    .flatMap(([name, all = []]) => all.map((one) => ({ ...one, name })))
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    // Skip link-local addresses, which a machine assigns itself when DHCP fails.
    .filter(({ address }) => !address.startsWith('169.254.'))
    .map(({ name, address }) => ({ address, rank: rankAddress(name, address) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ address }) => address);
}

export const describeLinkReach = (url: string): string =>
  LINK_REACH_TEXTS[getLinkReach(new URL(url))];

/**
 * Explicit foreground and background colors, so that the QR code looks the same in any terminal
 * theme.
 */
const ANSI_COLORS = { light: ['97', '107'], dark: ['30', '40'] } as const;

/** Renders a QR code for the terminal. Each line of text holds two rows of the code's squares. */
export function renderQrCode(text: string): readonly string[] {
  const { data } = encode(text, { border: 2 });
  return data.flatMap((row, y) => {
    if (y % 2 === 1) return [];
    const below = data[y + 1] ?? [];
    const cells = row.map((isDark, x) => {
      const [upper] = ANSI_COLORS[isDark ? 'dark' : 'light'];
      const [, lower] = ANSI_COLORS[below[x] === true ? 'dark' : 'light'];
      return `\u001b[${upper};${lower}m▀`;
    });
    return [`${cells.join('')}\u001b[0m`];
  });
}

/** The scenario or lesson that the app opens at startup. */
export interface StartupScenarioOrLesson {
  /** The query string or fragment to append to the app's URL. */
  readonly address: string;
  /** A scenario's address without the speaker notes. */
  readonly addressForClass?: string;
  /** Two JSON versions of the lesson. Only the teacher's version includes the speaker notes, and a homework's answers. */
  readonly lesson?: { readonly forClass: string; readonly forTeacher: string };
}

/** The app fetches the lesson under this name, relative to its own URL. */
export const LESSON_FILE = 'lesson.json';

function createLessonContent({ lesson }: LoadedLesson): StartupScenarioOrLesson {
  const forClass = JSON.stringify(createStudentsCopy(lesson));
  return {
    address: `?lesson=${LESSON_FILE}`,
    lesson: { forClass, forTeacher: JSON.stringify(lesson) },
  };
}

function createScenarioContent(
  { scenario, algorithm }: LoadedScenario,
  name: string,
): StartupScenarioOrLesson {
  const toLink = (one: Scenario): string => {
    const link = encodeShareLink({ scenario: one, made: getCurrentVersions(algorithm) });
    if (!link.ok) throw createInvalidInputError(name, link.problems, 'converted to a share link');
    return link.value;
  };
  return { address: toLink(scenario), addressForClass: toLink(omitSpeakerNotes(scenario)) };
}

/** True for any JSON object with a `scenes` key, even if it is not a valid lesson. */
function isLesson(text: string): boolean {
  const document = parseJsonFile(text);
  return document.ok && typeof document.value === 'object' && 'scenes' in (document.value ?? {});
}

/**
 * Resolves a built-in scenario (`raft/split-vote`), a built-in lesson (`course/1-why`, `raft`), a
 * file or a share link. Throws `CliError` if the name is none of these.
 */
export async function resolveStartContent(
  name: string,
  io: CliIo,
): Promise<StartupScenarioOrLesson> {
  if (looksLikeLessonLink(name))
    return createLessonContent(await loadLessonInput(name, io, { needsAnswers: false }));
  if (looksLikeScenarioLink(name))
    return createScenarioContent(await loadScenarioInput(name, io), 'The scenario');
  const text = await readFileIfExists(name, io);
  if (text !== null && isLesson(text)) {
    const read = await readLessonText(text);
    if (!read.ok) throw createInvalidInputError(name, read.problems);
    return createLessonContent(read.value);
  }
  if (text !== null || (await findScenarioLibraryEntry(name)) !== null)
    return createScenarioContent(await loadScenarioInput(name, io), name);
  const lessons = await loadLessonCatalog();
  const entry = lessons.find(({ id }) => id === name);
  if (entry !== undefined) return createLessonContent(await entry.load());
  throw createInputNotFoundError(name, 'scenario or lesson', [
    ...lessons,
    ...(await loadScenarioLibrary()),
  ]);
}
