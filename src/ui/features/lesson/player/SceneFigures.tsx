/** The figures of an exercise, the same as on a printed exam sheet. */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { drawExamFigures } from '../../../../export/exam/examFigures';
import { addDrawing } from '../../../../export/printableHtml';
import { appendSvgNode, SvgNode } from '../../../../export/svgTree';
import type { PlayableScene } from '../../../../lessons';
import { finishSceneDryRun } from '../../../../lessons';
import { createSession } from '../../../../session/createSession';
import { createDomNode } from '../../export/PrintPreview';

function buildFigures(scene: PlayableScene): readonly SvgNode[] {
  const session = createSession(scene.scenario, scene.algorithm, undefined, () => []);
  const { from } = finishSceneDryRun(scene, session);
  return (from === null ? [] : drawExamFigures(session, from)).map(({ drawing, caption }) => {
    const figure = new SvgNode('figure', { class: 'exercise-figure' });
    addDrawing(figure, drawing);
    if (caption !== '') appendSvgNode(figure, 'figcaption', {}, caption);
    return figure;
  });
}

export function SceneFigures({ scene }: { readonly scene: PlayableScene }): ReactNode {
  const figures = useMemo(() => buildFigures(scene).map((one) => createDomNode(one)), [scene]);
  return (
    <div className="exercise-figures" ref={(element) => element?.replaceChildren(...figures)} />
  );
}
