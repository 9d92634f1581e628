/**
 * URLs for embedding a run in an iframe: the share link followed by display options, as in
 * `#s=...&from=1200&to=3000&loop=yes`. The options are in the fragment, so they are copied with the
 * link, never reach a server, and let the browser cache one `embed.html` for all frames.
 */
import { figureIn } from './figure';
import { problemAt, quote, refuse } from './problems';
import type { Problem, Result } from './types';

export interface FrameLook {
  /** True to show the leader bar and the step buttons, false to show only Play. */
  readonly controls: boolean;
  /** Playback start and end in ms. Null means the start or end of the run. */
  readonly fromMs: number | null;
  readonly toMs: number | null;
  readonly loop: boolean;
  readonly theme: FrameTheme;
}

/** `auto` follows the viewer's system theme. */
export const FRAME_THEMES = ['auto', 'light', 'dark'] as const;
export type FrameTheme = (typeof FRAME_THEMES)[number];

export const USUAL_LOOK: FrameLook = {
  controls: true,
  fromMs: null,
  toMs: null,
  loop: false,
  theme: 'auto',
};

const SWITCH: ReadonlyMap<string, boolean> = new Map([
  ['yes', true],
  ['no', false],
]);

/** Appends the embed options to a share link, omitting default values. */
export function frameLink(link: string, look: FrameLook): string {
  const { controls, fromMs, toMs, loop, theme } = look;
  const said = [
    controls ? '' : 'controls=no',
    fromMs === null ? '' : `from=${fromMs}`,
    toMs === null ? '' : `to=${toMs}`,
    loop ? 'loop=yes' : '',
    theme === 'auto' ? '' : `theme=${theme}`,
  ];
  return [link, ...said.filter((one) => one !== '')].join('&');
}

/**
 * Undoes percent-encoding added by an email client or an editor. Returns malformed input unchanged.
 */
function plainOf(fragment: string): string {
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}

export interface FrameAddress {
  /** The share link without the embed options. */
  readonly link: string;
  readonly look: FrameLook;
}

/**
 * Parses the fragment of an embed URL. Unknown parameters are ignored, because some sites append
 * their own.
 */
export function readFrameLink(fragment: string): Result<FrameAddress> {
  const [link = '', ...rest] = plainOf(fragment).split(/&(?:amp;)?/);
  if (link.length <= 1) {
    const hint = 'In Conclave, select Share and copy the code under “Embed”.';
    return refuse([problemAt('link', 'The embed URL does not contain a run.', hint)]);
  }
  const given = new Map(rest.map((part) => [part.split('=')[0], part.replace(/^[^=]*=?/, '')]));
  const problems: Problem[] = [];
  const read = <T>(name: string, usual: T, meant: (text: string) => T | undefined, all: string) => {
    const text = given.get(name);
    const value = text === undefined ? usual : meant(text);
    if (value !== undefined) return value;
    problems.push(
      problemAt(name, `${quote(text)} is not a valid value for "${name}".`, `Use ${all}.`),
    );
    return usual;
  };
  const isOn = (text: string): boolean | undefined => SWITCH.get(text);
  const instant = (text: string): number | undefined => {
    const ms = figureIn(text);
    return ms !== null && ms >= 0 ? ms : undefined;
  };
  const look: FrameLook = {
    controls: read('controls', true, isOn, 'controls=yes or controls=no'),
    fromMs: read<number | null>('from', null, instant, 'a time in ms, such as from=1200'),
    toMs: read<number | null>('to', null, instant, 'a time in ms, such as to=3000'),
    loop: read('loop', false, isOn, 'loop=yes or loop=no'),
    theme: read<FrameTheme>(
      'theme',
      'auto',
      (text) => FRAME_THEMES.find((one) => one === text),
      'theme=light, theme=dark or theme=auto',
    ),
  };
  const { fromMs, toMs } = look;
  if (toMs !== null && toMs <= (fromMs ?? 0)) {
    const hint = 'Set "to" to a later time, or omit it.';
    problems.push(problemAt('to', 'The end time must be later than the start time.', hint));
  }
  return problems.length > 0 ? refuse(problems) : { ok: true, value: { link, look } };
}
