/** The "How did this happen?" panel, for pages that keep their own layout: Code and lessons. */
import type { ReactNode } from 'react';
import { ExplanationSteps } from './ExplanationSteps';
import { ExplanationSummary } from './ExplanationSummary';
import type { RunExplanation } from './useExplanation';
import { useExplanation } from './useExplanation';
import { useStoryPosition } from './useStoryPosition';
import './explanation.css';

function PanelContent({ explanation }: { readonly explanation: RunExplanation }): ReactNode {
  const position = useStoryPosition(explanation);
  return (
    <div className="violation">
      <ExplanationSummary {...explanation} />
      <ExplanationSteps {...position} />
    </div>
  );
}

export function ViolationPanel(): ReactNode {
  const explanation = useExplanation();
  return explanation && <PanelContent explanation={explanation} />;
}
