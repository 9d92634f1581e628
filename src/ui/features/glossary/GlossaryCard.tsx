/**
 * A glossary entry next to the word that opened it. It is a portal
 * and not a popover because Safari 16 has no Popover API.
 */
import type { ReactNode } from 'react';
import { useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { pageStore } from '../../state/stores/globalUiStore';
import { Button } from '../../components/Button';
import { glossaryTexts } from '../../../i18n/en/glossary';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { OpenGlossaryTerm } from './glossaryStore';
import { closeGlossaryCard } from './glossaryStore';

registerUiTranslations(glossaryTexts);

const GAP_PX = 8;
const EDGE_PX = 8;

/**
 * Places the card above the term if it fits, otherwise below, and always within the window's width.
 */
function positionCard(box: HTMLElement, at: DOMRect): void {
  const { width, height } = box.getBoundingClientRect();
  const left = Math.min(window.innerWidth - width - EDGE_PX, Math.max(EDGE_PX, at.left));
  const above = at.top - height - GAP_PX;
  box.style.left = `${left}px`;
  box.style.top = `${above >= EDGE_PX ? above : at.bottom + GAP_PX}px`;
}

export function GlossaryCard({ open }: { readonly open: OpenGlossaryTerm }): ReactNode {
  const { t, i18n } = useTranslation();
  const box = useRef<HTMLDivElement>(null);
  const { id, at, byKey, trigger } = open;
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    positionCard(element, at);
    if (byKey) element.focus();
    return () => {
      const hadFocus = element.contains(document.activeElement);
      if (hadFocus && trigger instanceof HTMLElement && trigger.isConnected) trigger.focus();
    };
  }, [at, byKey, trigger]);
  const name = t(`term.${id}.name`);
  const source = i18n.exists(`term.${id}.source`) ? t(`term.${id}.source`) : null;
  const openGlossary = (): void => {
    closeGlossaryCard();
    pageStore.setState({ dialog: 'glossary' });
  };
  return createPortal(
    <div
      ref={box}
      className="floating stack term-card"
      role="dialog"
      aria-labelledby="term-name"
      aria-describedby="term-text"
      tabIndex={-1}
    >
      <p className="strong" id="term-name">
        {name}
      </p>
      <p id="term-text">{t(`term.${id}.text`)}</p>
      {source !== null && <p className="note">{t('glossary.source', { source })}</p>}
      <div className="row row--spread">
        <Button variant="outlined" onPress={openGlossary}>
          {t('glossary.all')}
        </Button>
        <Button onPress={closeGlossaryCard}>{t('glossary.close')}</Button>
      </div>
    </div>,
    document.body,
  );
}
