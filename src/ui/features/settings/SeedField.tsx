/** The seed field, with a button that generates a random seed. */
import type { ReactNode } from 'react';
import { useEffect, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { ActionButton } from '../actions/ActionButton';

export function SeedField(): ReactNode {
  const { t } = useTranslation();
  const { session, controls, stores } = useApp();
  const opened = useStore(stores.player, (state) => state.opened);
  const current = session.scenario.seed ?? '1';
  const [text, setText] = useState(current);
  const id = useId();
  useEffect(() => setText(current), [current, opened]);
  const commit = (): void => {
    const seed = text.trim();
    if (seed === '' || seed === current) setText(current);
    else controls.edit({ seed });
  };
  return (
    <span className="seed">
      <label htmlFor={id} className="seed__label">
        {t('title.seed')}
      </label>
      <input
        dir="auto"
        id={id}
        className="field seed__field"
        value={text}
        maxLength={80}
        autoComplete="off"
        spellCheck={false}
        onChange={(event) => setText(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key === 'Enter') commit();
        }}
      />
      <ActionButton action="newSeed" />
    </span>
  );
}
