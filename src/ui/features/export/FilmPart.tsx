/** Exports a time range as an animation, and shows the format choice, duration and progress. */
import type { ReactNode } from 'react';
import { useEffect, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Look } from '../../../export/looks';
import { useApp } from '../../state/context/app';
import { Press } from '../../components/Press';
import { tryExport } from '../../state/actions/tryExport';
import { number } from '../../../i18n/format';
import { fileName } from '../../state/persistence/opening';
import type { FilmKind } from './film';
import { cancelFilm, filmKinds, filmStore, makeFilm } from './film';
import { SECONDS_MAX } from './frames';
import type { Part } from './part';
import { stageLook } from './stageLook';

/** Returns the animation formats that this browser can encode. */
function useKinds(): readonly FilmKind[] {
  const [kinds, setKinds] = useState<readonly FilmKind[]>(['gif']);
  useEffect(() => {
    let isHere = true;
    void filmKinds().then((found) => isHere && setKinds(found));
    return () => {
      isHere = false;
    };
  }, []);
  return kinds;
}

interface FilmProps {
  readonly look: Look;
  readonly range: Part;
}

export function FilmPart({ look, range }: FilmProps): ReactNode {
  const { t, i18n } = useTranslation();
  const app = useApp();
  const id = useId();
  const { session, stores } = app;
  const making = useStore(filmStore, (state) => state.making);
  const pace = useStore(stores.player, (state) => state.pace);
  const kinds = useKinds();
  const [chosen, setChosen] = useState<FilmKind | null>(null);
  const kind = chosen ?? kinds[0] ?? 'gif';
  const { fromUs, toUs, seconds } = range;
  const isTooLong = seconds > SECONDS_MAX;
  const values = {
    seconds: number(seconds, 0, i18n.language),
    most: SECONDS_MAX,
  };
  if (making !== null) {
    const percent = Math.floor(making.share * 100);
    return (
      <div className="export__making">
        <progress value={making.share} aria-label={t('export.making', { percent })} />
        <Press className="button--outlined" label={t('export.cancel')} onPress={cancelFilm}>
          {t('export.cancel')}
        </Press>
        <p>{t('export.goesOn')}</p>
      </div>
    );
  }
  const make = (): Promise<void> => {
    const { algorithm } = session;
    const name = `${fileName(session)}.${kind}`;
    const scenario = session.toScenario();
    return makeFilm({
      fromUs,
      toUs,
      pace,
      kind,
      name,
      seconds,
      scenario,
      algorithm,
      look,
      stage: stageLook(app),
    });
  };
  return (
    <>
      <div className="export__form">
        <label htmlFor={`${id}-kind`}>{t('export.kind')}</label>
        <select
          id={`${id}-kind`}
          className="field"
          value={kind}
          onChange={({ target }) => setChosen(target.value as FilmKind)}
        >
          {kinds.map((one) => (
            <option key={one} value={one}>
              {t(`export.kind.${one}`)}
            </option>
          ))}
        </select>
      </div>
      <p>{t(isTooLong ? 'export.tooLong' : 'export.lasts', values)}</p>
      <Press
        className="button--outlined"
        label={t('export.make')}
        reason={isTooLong ? t('export.tooLong', values) : null}
        onPress={() => void tryExport(make)}
      >
        {t('export.make')}
      </Press>
    </>
  );
}
