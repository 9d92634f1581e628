/** Derives the story of the explained property from the run, so that a share link shows the same steps. */
import type { TFunction } from 'i18next';
import { useLayoutEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { TranslatablePhrase } from '../../../engine/protocol';
import { explainViolation } from '../../../explanation/explainFailure';
import type { Explanation } from '../../../explanation/types';
import { findExplainedViolation } from '../../../fuzz/search/findExplainedViolation';
import type { FoundViolation } from '../../../fuzz/search/types';
import { listClockDrifts } from '../../../narration/clockDriftAtViolation';
import { isAboutLogs } from '../../../narration/logChangeSteps';
import { formatPhrase } from '../../../narration/phraseFormat';
import { listViolationSteps } from '../../../narration/violationSteps';
import type { Session } from '../../../session/types';
import { createPhraseTranslator } from '../../lib/translateCaptions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { getBuggyOriginal } from './correctedRun';
import type { Story, StoryOutcome } from './story';
import { createStory, getViolatingOutcome, listProgramSteps, toMicros } from './story';

export interface RunExplanation extends Story {
  readonly property: string;
  /** Null if the run does not violate the property. */
  readonly violation: FoundViolation | null;
  /** Set for a program, whose steps come from its handlers' calls instead of captions. */
  readonly cause: Explanation | null;
  readonly drifts: ReturnType<typeof listClockDrifts>;
  readonly showsLogs: boolean;
}

/** A corrected run is told up to the moment at which the bug violated the property. */
function getSafeOutcome(session: Session, text: string): StoryOutcome {
  const { atMs, nodes = session.world.candidates } = getBuggyOriginal(session)?.violation ?? {};
  const us = atMs === undefined ? session.frontier.us : toMicros(atMs);
  return { event: session.trace.countAt(us) - 1, us, text, nodes, isViolation: false };
}

function explainRun(
  session: Session,
  property: string,
  t: TFunction,
  format: (phrase: TranslatablePhrase) => string,
): RunExplanation {
  const violation = findExplainedViolation(session, property);
  const cause = violation && explainViolation(session.toScenario(), session.algorithm, violation);
  const outcome = violation
    ? getViolatingOutcome(violation)
    : getSafeOutcome(session, t('violation.holds', { property }));
  const why = (violation ?? getBuggyOriginal(session)?.violation)?.explanation ?? '';
  const steps = cause
    ? listProgramSteps(cause)
    : listViolationSteps(session, { ...outcome, why }).map(({ phrase, note, ...step }) => ({
        ...step,
        text: format(phrase),
        ...(note && { note: format(note) }),
      }));
  return {
    ...createStory(session, steps, outcome),
    property,
    violation,
    cause,
    drifts: violation ? listClockDrifts(session, outcome.event, outcome.us) : [],
    showsLogs: isAboutLogs(session, why),
  };
}

/**
 * Is null until the first result. After the run has changed, the previous result is returned for one
 * render that is never painted, so it must not be used to read the trace during a render.
 */
export function useExplanation(): RunExplanation | null {
  const { t, i18n } = useTranslation();
  const { session, stores } = useApp();
  useSessionTick();
  const property = useStore(stores.view, (state) => state.explained);
  const [explanation, setExplanation] = useState<RunExplanation | null>(null);
  const { revision, scenario } = session;
  // This may simulate further, which a render must not do.
  useLayoutEffect(() => {
    const translate = createPhraseTranslator(i18n, session.algorithm);
    setExplanation(explainRun(session, property, t, (phrase) => formatPhrase(phrase, translate)));
  }, [session, property, revision, scenario, t, i18n]);
  return explanation;
}
