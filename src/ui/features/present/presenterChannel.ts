/**
 * The protocol between the two presentation windows. The audience window sends notes, and the
 * presenter's window sends requests.
 */
import type { LessonSection } from '../../../lessons/sceneSections';
import type { ClickerAction } from './clickerKeys';
import type { PresentationStep } from './nextPresentationStep';
import type { PresenterFaultActionId } from './presenterFaultActions';

/** The content of the presenter's window. Placeholders in the texts are already filled in. */
export interface PresenterNotes {
  /** Unix time at which the presentation started, or null if it has not. */
  readonly startedMs: number | null;
  readonly title: string;
  /** The titles of the lesson's scenes. Empty if a single run is presented instead of a lesson. */
  readonly scenes: readonly string[];
  readonly sections: readonly LessonSection[];
  /** Index of the current scene. Equals the number of scenes at the end of the lesson. */
  readonly at: number;
  readonly notes: string;
  /** The paragraphs that the audience may see only in short: a scene's text and givens, or a run's description. */
  readonly fullText: readonly string[];
  readonly ask: { readonly text: string; readonly options: readonly PresenterNotesOption[] } | null;
  readonly task: { readonly text: string; readonly hint: string; readonly done: string } | null;
  /** What the next click does. `keyEvent` plays to the next stop of a run outside a lesson. */
  readonly next: PresentationStep | 'keyEvent' | 'round';
  /** The label of the button that leaves a branch, or null outside one. */
  readonly returnLabel: string | null;
  readonly playing: boolean;
  readonly dark: boolean;
  readonly showsSteps: boolean;
  /**
   * For each action, the i18n key of the reason that it is unavailable, or null if it is available.
   */
  readonly blocked: { readonly [act in PresenterFaultActionId]?: string | null };
}

export interface PresenterNotesOption {
  readonly text: string;
  readonly because: string;
  readonly right: boolean;
}

export type PresenterRequest =
  | { readonly do: 'hello' }
  | { readonly do: 'click'; readonly click: ClickerAction }
  | { readonly do: 'scene'; readonly at: number }
  | { readonly do: 'act'; readonly act: PresenterFaultActionId }
  | { readonly do: 'steps' };

/**
 * A message between the audience window and the presenter's window. `gone` means that the audience
 * window was closed or is reloading.
 */
export type PresenterMessage =
  | { readonly notes: PresenterNotes }
  | { readonly gone: true }
  | { readonly order: PresenterRequest };

export function openPresenterChannel(
  id: string,
  onMessage: (message: PresenterMessage) => void,
): BroadcastChannel {
  const channel = new BroadcastChannel(`conclave.notes.${id}`);
  // Only same-origin pages can post to the channel, so messages are trusted.
  channel.addEventListener('message', ({ data }: MessageEvent<PresenterMessage>) =>
    onMessage(data),
  );
  return channel;
}

export function postPresenterMessage(channel: BroadcastChannel, message: PresenterMessage): void {
  channel.postMessage(message);
}
