/** Explains one event of a step. */
import type { ReactNode } from 'react';
import type { RunStep } from '../../../../narration/steps/stepList';

export interface StepCardProps {
  readonly event: number | null;
  readonly step: RunStep | null;
  readonly onShowRules: () => void;
  readonly onOpenMessage: (sent: number, anchor: Element) => void;
}

export function StepCard(_props: StepCardProps): ReactNode {
  return <section className="step-card" />;
}
