/** A story is the few steps that led to an outcome. It has the same form for built-in algorithms and for programs. */
import type { Micros, NodeId } from '../../../engine/protocol';
import { listStepDetails } from '../../../diagnosis/formatDetails';
import type { Explanation } from '../../../diagnosis/types';
import type { FoundViolation } from '../../../fuzz/search/types';
import type { StoryDiagram } from '../../../drawing/steps/storyDiagram';
import { buildStoryDiagram } from '../../../drawing/steps/storyDiagram';
import { msToUs } from '../../../scenario/parsing/timeUnits';
import type { Playhead, RunView } from '../../../session/types';
import type { App } from '../../state/context/appContext';

interface Moment {
  /** The last event that has happened at this moment. */
  readonly event: number;
  readonly us: Micros;
  readonly text: string;
}

export interface StoryStep extends Moment {
  /** Null for a fault of the network. */
  readonly node: NodeId | null;
  /** `bug` is a step in which a What if? switch acts, or in which a program breaks a requirement. An `observation` may be correct. */
  readonly kind: 'fault' | 'bug' | 'observation' | 'protocol';
  /** What a program's handler did. */
  readonly details?: readonly string[];
  /** What the step means, where its text cannot say so. */
  readonly note?: string;
}

export interface StoryOutcome extends Moment {
  readonly isViolation: boolean;
  readonly nodes: readonly NodeId[];
}

/** The outcome counts as the last step, with the index `steps.length`. */
export interface Story {
  readonly steps: readonly StoryStep[];
  readonly outcome: StoryOutcome;
  readonly diagram: StoryDiagram;
}

export type StoryViolation = Pick<FoundViolation, 'event' | 'atMs' | 'explanation'> &
  Partial<Pick<FoundViolation, 'nodes'>>;

export function createStory(run: RunView, steps: Story['steps'], outcome: StoryOutcome): Story {
  return { steps, outcome, diagram: buildStoryDiagram(run, steps, outcome.nodes) };
}

export function getViolatingOutcome(violation: StoryViolation): StoryOutcome {
  const { event, atMs, explanation, nodes = [] } = violation;
  return { event, us: msToUs(atMs), text: `${explanation}.`, nodes, isViolation: true };
}

export const listProgramSteps = ({ steps }: Explanation): readonly StoryStep[] =>
  steps.map((step) => ({
    event: step.event,
    us: msToUs(step.atMs),
    text: step.text,
    node: step.node,
    kind: step.isBug
      ? 'bug'
      : step.isDecisive
        ? 'observation'
        : step.kind === 'fault'
          ? 'fault'
          : 'protocol',
    details: listStepDetails(step),
  }));

export const getMoment = ({ steps, outcome }: Story, index: number): Moment =>
  steps[index] ?? outcome;

/** Returns the index of the last step that the playhead has passed, or -1. */
export function findPassedStep({ steps, outcome }: Story, { event, us }: Playhead): number {
  // Only a violation can happen between two events.
  if (event > outcome.event && (us >= outcome.us || !outcome.isViolation)) return steps.length;
  return steps.findLastIndex((step) => step.event < event);
}

/** Pauses just after the step. */
export function seekToStep({ session, controls }: App, story: Story, index: number): void {
  const { event, us } = getMoment(story, index);
  session.seekEvent(event + 1);
  // A deadline can pass between two events.
  if (us > session.playhead.us) session.advanceTo(us, 0);
  controls.pause();
}
