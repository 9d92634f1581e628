/**
 * The items of the action menu: one-click icons, actions with a submenu, and the submenu's choices.
 */
import { ChevronLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { createElement } from 'react';
import { MenuItem as AriaMenuItem, MenuSection as AriaMenuSection } from 'react-aria-components';
import { useTranslation } from 'react-i18next';
import { MenuItem } from '../../components/Menu';
import type { Choice } from '../../state/actions/act';
import type { Offer } from '../../state/actions/all';
import { iconOf } from '../../state/actions/all';
import { shownKeys } from '../../state/actions/pageActs';
import { useActWords } from './words';

interface TitleProps {
  readonly text: string;
  /** Null at the top level, which has no Back button. */
  readonly onBack: (() => void) | null;
}

export function Title({ text, onBack }: TitleProps): ReactNode {
  const { t } = useTranslation();
  return (
    <p className="act-menu__title">
      {onBack !== null && (
        <button
          type="button"
          className="button button--icon"
          aria-label={t('menu.back')}
          onClick={onBack}
        >
          <ChevronLeft size={18} aria-hidden />
        </button>
      )}
      <span>{text}</span>
    </p>
  );
}

interface IconItemProps {
  readonly offer: Offer;
  readonly onTake: (choice: Choice) => void;
}

/** A one-click action, shown as an icon with its label and shortcut in the tooltip. */
function IconItem({ offer: { act, choices }, onTake }: IconItemProps): ReactNode {
  const words = useActWords();
  const icon = iconOf(act);
  const [only] = choices;
  if (icon === null || only === undefined) return null;
  const name = words.act(act);
  const keys = shownKeys(act);
  return (
    <AriaMenuItem
      className="act-menu__icon"
      textValue={name}
      aria-label={name}
      data-tip={keys === '' ? name : `${name} (${keys})`}
      onAction={() => onTake(only)}
    >
      {createElement(icon, { size: 18, 'aria-hidden': true })}
      <span className="act-menu__word" aria-hidden>
        {name}
      </span>
    </AriaMenuItem>
  );
}

interface ActItemProps {
  readonly offer: Offer;
  readonly onOpen: (offer: Offer) => void;
  readonly onTake: (choice: Choice) => void;
}

/** Runs the action immediately if it has a single choice, and otherwise opens its submenu. */
function ActItem({ offer, onOpen, onTake }: ActItemProps): ReactNode {
  const words = useActWords();
  const { act, choices } = offer;
  const [first] = choices;
  const only = choices.length === 1 && first?.words === null ? first : null;
  const label = words.act(act);
  if (only === null) return <MenuItem label={label} opensMenu onAction={() => onOpen(offer)} />;
  return <MenuItem label={label} shortcut={shownKeys(act)} onAction={() => onTake(only)} />;
}

export interface EntriesProps {
  readonly title: string;
  /** All available actions. The ones also listed in `icons` appear in a row above the rest. */
  readonly offers: readonly Offer[];
  readonly icons: readonly Offer[];
  /** The action whose submenu is open, or null at the top level. */
  readonly open: Offer | null;
  readonly onOpen: (offer: Offer) => void;
  readonly onTake: (choice: Choice) => void;
}

export function Entries(props: EntriesProps): ReactNode {
  const { title, offers, icons, open, onOpen, onTake } = props;
  const { t } = useTranslation();
  const words = useActWords();
  if (open !== null) {
    return open.choices.map((choice) => (
      <MenuItem
        key={choice.id}
        label={choice.words === null ? words.act(open.act) : words.choice(choice.words)}
        onAction={() => onTake(choice)}
      />
    ));
  }
  return (
    <>
      {icons.length > 0 && (
        <AriaMenuSection
          className="act-menu__icons"
          aria-label={t('menu.atOnce')}
          render={({ children, ...domProps }) => (
            <section {...domProps}>
              <span className="act-menu__name" aria-hidden>
                {title}
              </span>
              {children}
            </section>
          )}
        >
          {icons.map((offer) => (
            <IconItem key={offer.act.id} offer={offer} onTake={onTake} />
          ))}
        </AriaMenuSection>
      )}
      {offers
        .filter((offer) => !icons.includes(offer))
        .map((offer) => (
          <ActItem key={offer.act.id} offer={offer} onOpen={onOpen} onTake={onTake} />
        ))}
    </>
  );
}
