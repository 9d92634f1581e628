/** Shows when a scene starts and ends, with buttons that move either boundary to the playhead. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { instant } from '../../../i18n/format';
import { isOnStage, moveEdge } from './onStage';
import type { DraftScene } from './draft';
import type { Seen } from './useAhead';
import { isPlayed } from './useAhead';

interface Props {
  readonly scene: DraftScene;
  readonly seen: Seen | null;
}

export function StretchPart({ scene, seen }: Props): ReactNode {
  const app = useApp();
  const { t, i18n } = useTranslation();
  useTick();
  if (seen === null) return null;
  if (!isPlayed(seen)) {
    return (
      <p role="alert">
        {t('writing.noRun')} {seen[0]?.problem}
      </p>
    );
  }
  const { from, until, missing } = seen;
  const isThere = isOnStage(app, scene.key);
  const { us } = app.session.playhead;
  const elsewhere = isThere ? null : t('writing.notOnStage');
  const late = until !== null && us >= until.us ? t('writing.tooLate') : null;
  const early = us <= from.us ? t('writing.tooEarly') : null;
  const time = (place: { readonly us: number }): string => instant(place.us, i18n.language);
  return (
    <div className="writing__stretch">
      <p>{t('writing.opens', { time: time(from) })}</p>
      <Press
        className="button--outlined"
        label={t('writing.opensHere')}
        reason={elsewhere ?? late}
        onPress={() => void moveEdge(app, scene.key, 'from')}
      >
        {t('writing.opensHere')}
      </Press>
      {until === null ? (
        <p role="alert">
          {t('writing.endsNever')} {missing?.why}
        </p>
      ) : (
        <p>
          {t(
            scene.previousEnd === undefined
              ? 'writing.ends'
              : scene.ask
                ? 'writing.endsForQuestion'
                : 'writing.endsForTask',
            { time: time(until) },
          )}
        </p>
      )}
      <Press
        className="button--outlined"
        label={t('writing.endsHere')}
        reason={elsewhere ?? early}
        onPress={() => void moveEdge(app, scene.key, 'until')}
      >
        {t('writing.endsHere')}
      </Press>
    </div>
  );
}
