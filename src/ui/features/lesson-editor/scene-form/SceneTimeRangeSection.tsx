/** Shows when a lesson scene starts and ends, with buttons that set either time to the playhead. */
import type { ReactNode } from 'react';
import { isAfter } from '../../../../measure/positions';
import { dependsOnScene } from '../../../../lessons/sceneSteps';
import type { Playhead } from '../../../../session/types';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import { endSceneAtPlayhead, startSceneAtPlayhead } from './openSceneOnStage';
import { isSceneOnStage } from './stagedRun';
import type { DraftScene } from '../drafts/lessonDraft';
import { hasRules } from '../drafts/stepEdits';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady } from './useScenePreview';
import { useEditorTexts } from './useEditorTexts';
import { getTimeFormatter } from '../../../../i18n/timeFormatter';
import { getClockUs } from '../../../../session/clockTime';

interface Props {
  readonly scene: DraftScene;
  readonly preview: ScenePreviewResult | null;
}

function chooseEndText({ staysPaused, previousEnd, ask }: DraftScene): string {
  if (staysPaused) return ask && dependsOnScene(ask) ? 'writing.asksUntil' : 'writing.staysPaused';
  if (previousEnd === undefined) return 'writing.ends';
  return ask ? 'writing.endsForQuestion' : 'writing.endsForTask';
}

export function SceneRangeSection({ scene, preview }: Props): ReactNode {
  const app = useApp();
  const { t } = useEditorTexts();
  useSessionTick();
  if (preview === null) return null;
  if (!isPreviewReady(preview)) {
    return (
      <p role="alert">
        {t('writing.noRun')} {preview[0]?.problem}
      </p>
    );
  }
  const { from, until, missing } = preview;
  const { playhead } = app.session;
  const notOnStageReason = isSceneOnStage(scene.key) ? null : t('writing.notOnStage');
  // A scene may end where it starts, unless its question or its task needs some of the run.
  const needsRun = (scene.ask && dependsOnScene(scene.ask)) || scene.task;
  const isRange = (start: Playhead, end: Playhead): boolean =>
    needsRun ? isAfter(end, start) : !isAfter(start, end);
  const isTooLate = until !== null && !hasRules(scene) && !isRange(playhead, until);
  const tooLateReason = isTooLate ? t('writing.tooLate') : null;
  const tooEarlyReason = isRange(from, playhead) ? null : t('writing.tooEarly');
  const formatPosition = (place: Playhead): string =>
    getTimeFormatter(preview.scenario).instant(getClockUs(preview.run, place));
  return (
    <div className="writing__stretch">
      <p>{t('writing.opens', { time: formatPosition(from) })}</p>
      <Button
        variant="outlined"
        disabledReason={
          scene.continues ? t('writing.stepStart') : (notOnStageReason ?? tooLateReason)
        }
        onPress={() => void startSceneAtPlayhead(app, scene)}
      >
        {t('writing.opensHere')}
      </Button>
      {until === null ? (
        <p role="alert">
          {t('writing.endsNever')} {missing?.why}
        </p>
      ) : (
        <p>{t(chooseEndText(scene), { time: formatPosition(until) })}</p>
      )}
      <Button
        variant="outlined"
        disabledReason={
          hasRules(scene) ? t('writing.rulesHint') : (notOnStageReason ?? tooEarlyReason)
        }
        onPress={() => void endSceneAtPlayhead(app, scene.key, from)}
      >
        {t('writing.endsHere')}
      </Button>
    </div>
  );
}
