/** Scores the work in a SCORM package, and reports the score to the LMS once the student confirms. */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { ProgressBar } from '../../components/ProgressBar';
import { ExportButton } from '../../features/notices/ExportButton';
import type { ActivityPlayer, Assessment } from './activityPlayer';
import type { SubmitResult } from './scormSession';
import { scormSessionStore } from './scormSession';

interface Scoring {
  readonly progress?: number;
  readonly assessment?: Assessment;
  readonly error?: string;
}

/** Closing the dialog cancels the scoring. */
function useScoring(player: ActivityPlayer | null): Scoring {
  const [scoring, setScoring] = useState<Scoring>({ progress: 0 });
  useEffect(() => {
    const controller = new AbortController();
    player
      ?.assess(controller.signal, (progress) => setScoring({ progress }))
      .then(
        (assessment) => setScoring({ assessment }),
        ({ message }: Error) => setScoring({ error: message }),
      );
    return () => controller.abort();
  }, [player]);
  return player === null ? {} : scoring;
}

export function SubmitDialog(): ReactNode {
  const { t } = useTranslation();
  const { player, score, allowsResubmission, isPreview, isWithoutCredit, submit } =
    useStore(scormSessionStore)!;
  const [result, setResult] = useState<SubmitResult | null>(null);
  const [isSending, setSending] = useState(false);
  const send = async (work: Assessment): Promise<void> => {
    setSending(true);
    setResult(await submit(work));
    setSending(false);
  };
  const isDone =
    score !== null && (!allowsResubmission || (result !== null && result !== 'refused'));
  const { progress, assessment, error } = useScoring(isDone ? null : player);
  const canLowerScore = !isDone && score !== null && score > (assessment?.keptScore ?? -1);
  const rule = allowsResubmission ? 'submit.again' : isDone ? 'submit.final' : 'submit.once';
  return (
    <div className="stack stack--loose">
      <p role="status" className="strong">
        {isDone
          ? t(isWithoutCredit ? 'submit.sent' : 'submit.done', { score })
          : (assessment?.summary ?? error ?? t('submit.scoring'))}
      </p>
      {progress !== undefined && <ProgressBar label={t('submit.scoring')} value={progress} />}
      <p>
        {t(isPreview ? 'submit.preview' : rule)} {canLowerScore && t('submit.replaces', { score })}
      </p>
      {isWithoutCredit && (
        <p className="callout">
          {t('scorm.noCredit')} {t('submit.checkGrade')}
        </p>
      )}
      {result !== null && result !== 'submitted' && (
        <p role="alert" className="callout">
          {t(`submit.${result}`)}
        </p>
      )}
      <div className="row">
        {assessment && !isPreview && (
          <Button
            variant="primary"
            disabledReason={isSending ? t('scorm.saving') : null}
            onPress={() => void send(assessment)}
          >
            {t('submit.confirm')}
          </Button>
        )}
        <ExportButton label={t('scorm.downloadWork')} save={player.download} />
      </div>
    </div>
  );
}
