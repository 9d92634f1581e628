/** Chooses which kinds of message the timeline shows, and explains the timeline's symbols. */
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { TimelineMessageKind } from '../../../drawing/timeline/messageClassifier';
import type { MessageLineEnd } from '../../../drawing/timeline/types';
import { MESSAGE_LINE_ENDS } from '../../../drawing/timeline/types';
import {
  MESSAGE_END_ICON_PATHS,
  getMessageShapePath,
} from '../../../render/timeline/timelineStyles';
import { useApp } from '../../state/context/appContext';
import { setMessageKindVisible } from '../../state/stores/timelineStore';
import { getAlgorithmI18nNamespace } from '../../../i18n/initTranslations';
import { Checkbox } from '../../components/forms/Checkbox';

const LANE_STYLES = ['leads', 'claims', 'stands', 'plain', 'down', 'paused'] as const;

export function MessageFilterDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const kinds = useStore(stores.timeline, (state) => state.kinds);
  const dialog = useRef<HTMLDivElement>(null);
  useEffect(() => dialog.current?.querySelector('input')?.focus(), []);
  return (
    <div
      ref={dialog}
      className="floating timeline__sheet"
      data-scrolls
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        onClose();
      }}
    >
      <fieldset>
        <legend>{t('timeline.kindsTitle')}</legend>
        {kinds.length === 0 && <p>{t('timeline.noKinds')}</p>}
        {kinds.map((kind) => (
          <MessageKindRow key={kind.key} kind={kind} />
        ))}
      </fieldset>
      <div>
        <h3>{t('timeline.ends')}</h3>
        <ul>
          {MESSAGE_LINE_ENDS.map((end) => (
            <li key={end}>
              <EndGlyph end={end} />
              {t(`timeline.mark.${end}`)}
            </li>
          ))}
        </ul>
      </div>
      <div>
        <h3>{t('timeline.along')}</h3>
        <ul>
          {LANE_STYLES.map((laneStyle) => (
            <li key={laneStyle}>
              <span className={`timeline__look timeline__look--${laneStyle}`} aria-hidden="true" />
              {t(`timeline.look.${laneStyle}`)}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}

function MessageKindRow({
  kind: { key, type, face: style },
}: {
  readonly kind: TimelineMessageKind;
}): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const shown = useStore(stores.timeline, (state) => !state.hidden.has(key));
  const word =
    style.word === '' ? '' : t(style.word, { ns: getAlgorithmI18nNamespace(session.algorithm) });
  const label = (
    <>
      <svg width={24} height={18} viewBox="-12 -9 24 18" aria-hidden="true">
        <path
          className={`dot dot--${style.shape} tone-${style.color}`}
          d={getMessageShapePath(style.shape)}
        />
      </svg>
      <span>{style.initial === type ? type : `${type} (${style.initial})`}</span>
      <span className="timeline__type">{word}</span>
    </>
  );
  return (
    <Checkbox
      label={label}
      checked={shown}
      onChange={(isOn) => setMessageKindVisible(stores.timeline, key, isOn)}
    />
  );
}

/** A sample message line with the symbol for how the message ended. */
function EndGlyph({ end }: { readonly end: MessageLineEnd }): ReactNode {
  const isFilled = end === 'delivered';
  return (
    <svg width={40} height={20} viewBox="-26 -10 40 20" aria-hidden="true">
      <line className="timeline__sample" x1={-24} x2={0} y1={0} y2={0} />
      <path
        className={
          isFilled ? 'timeline__end timeline__end--full' : `timeline__end timeline__end--${end}`
        }
        d={MESSAGE_END_ICON_PATHS[end]}
      />
    </svg>
  );
}
