/**
 * The protocol between the two presentation windows. The audience window sends notes, and the
 * presenter's window sends requests.
 */
import type { Click } from './clicks';
import type { Look } from './looks';
import type { NextPress } from './presses';
import type { RoomActId } from './roomActs';

/** The content of the presenter's window. Placeholders in the texts are already filled in. */
export interface Notes {
  /** Unix time at which the presentation started, or null if it has not. */
  readonly startedMs: number | null;
  readonly title: string;
  /** Scene titles. Empty when a single run is presented. */
  readonly scenes: readonly string[];
  /** Index of the current scene. Equals the number of scenes at the end of the lesson. */
  readonly at: number;
  readonly notes: string;
  readonly ask: { readonly text: string; readonly options: readonly NotedOption[] } | null;
  readonly task: { readonly text: string; readonly hint: string } | null;
  /** What the next click does. `beat` steps to the next key event of a single run. */
  readonly next: NextPress | 'beat';
  readonly playing: boolean;
  readonly dark: boolean;
  readonly look: Look | null;
  /**
   * For each action, the i18n key of the reason that it is unavailable, or null if it is available.
   */
  readonly blocked: { readonly [act in RoomActId]: string | null };
}

export interface NotedOption {
  readonly text: string;
  readonly because: string;
  readonly right: boolean;
}

export type Order =
  | { readonly do: 'hello' }
  | { readonly do: 'click'; readonly click: Click }
  | { readonly do: 'scene'; readonly at: number }
  | { readonly do: 'act'; readonly act: RoomActId }
  | { readonly do: 'look'; readonly look: Look };

/** `gone` means that the audience window was closed or is reloading. */
export type Said = { readonly notes: Notes } | { readonly gone: true } | { readonly order: Order };

/** The query parameter that links the presenter's window to its audience window. */
export const NOTES_KEY = 'notes';

export function openChannel(id: string, hear: (said: Said) => void): BroadcastChannel {
  const channel = new BroadcastChannel(`conclave.notes.${id}`);
  // Only same-origin pages can post to the channel, so messages are trusted.
  channel.addEventListener('message', ({ data }: MessageEvent<Said>) => hear(data));
  return channel;
}

export function say(channel: BroadcastChannel, said: Said): void {
  channel.postMessage(said);
}
