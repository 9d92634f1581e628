/**
 * The items of the action menu: one-click icons, actions with a submenu, and the submenu's choices.
 */
import { ChevronLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { createElement } from 'react';
import { MenuItem as AriaMenuItem, MenuSection as AriaMenuSection } from 'react-aria-components';
import { useTranslation } from 'react-i18next';
import { Button } from '../../components/Button';
import { MenuItem } from '../../components/Menu';
import type { MenuActionChoice } from '../../state/actions/menuActionTypes';
import type { AvailableAction } from '../../state/actions/clusterActions';
import { getActionIcon } from '../../state/actions/clusterActions';
import { formatActionKey } from '../../state/actions/pageActions';
import { useActionLabels } from './useActionLabels';

interface TitleProps {
  readonly text: string;
  /** Returns to the parent menu. Null in the top-level menu, which has no Back button. */
  readonly onBack: (() => void) | null;
}

export function ActionMenuTitle({ text, onBack }: TitleProps): ReactNode {
  const { t } = useTranslation();
  return (
    <p className="act-menu__title">
      {onBack !== null && (
        <Button label={t('menu.back')} icon={ChevronLeft} iconSize={18} onPress={onBack} />
      )}
      <span>{text}</span>
    </p>
  );
}

interface IconItemProps {
  readonly offer: AvailableAction;
  readonly onSelect: (choice: MenuActionChoice) => void;
}

/** A one-click action, shown as an icon with its label and shortcut in the tooltip. */
function IconItem({ offer: { act, choices }, onSelect }: IconItemProps): ReactNode {
  const labels = useActionLabels();
  const icon = getActionIcon(act);
  const [only] = choices;
  if (icon === null || only === undefined) return null;
  const name = labels.action(act);
  const keys = formatActionKey(act);
  return (
    <AriaMenuItem
      className="act-menu__icon"
      textValue={name}
      aria-label={name}
      data-tip={keys === '' ? name : `${name} (${keys})`}
      onAction={() => onSelect(only)}
    >
      {createElement(icon, { size: 18, 'aria-hidden': true })}
      <span className="act-menu__word" aria-hidden>
        {name}
      </span>
    </AriaMenuItem>
  );
}

interface ActionItemProps {
  readonly offer: AvailableAction;
  readonly onOpen: (offer: AvailableAction) => void;
  readonly onSelect: (choice: MenuActionChoice) => void;
}

/** Runs the action immediately if it has a single choice, and otherwise opens its submenu. */
function ActionItem({ offer, onOpen, onSelect }: ActionItemProps): ReactNode {
  const labels = useActionLabels();
  const { act, choices } = offer;
  const [first] = choices;
  const only = choices.length === 1 && first?.words === null ? first : null;
  const label = labels.action(act);
  if (only === null) return <MenuItem label={label} opensMenu onAction={() => onOpen(offer)} />;
  return <MenuItem label={label} shortcut={formatActionKey(act)} onAction={() => onSelect(only)} />;
}

export interface ActionMenuItemsProps {
  readonly title: string;
  /**
   * All available actions. Those also listed in `icons` appear as a row of icons above the rest.
   */
  readonly offers: readonly AvailableAction[];
  readonly icons: readonly AvailableAction[];
  /** The action whose submenu is open, or null at the top level. */
  readonly open: AvailableAction | null;
  readonly onOpen: (offer: AvailableAction) => void;
  readonly onSelect: (choice: MenuActionChoice) => void;
}

export function ActionMenuItems(props: ActionMenuItemsProps): ReactNode {
  const { title, offers, icons, open, onOpen, onSelect } = props;
  const { t } = useTranslation();
  const labels = useActionLabels();
  const renderChoices = ({ act, choices }: AvailableAction): ReactNode =>
    choices.map((choice) => (
      <MenuItem
        key={choice.id}
        label={choice.words === null ? labels.action(act) : labels.choice(choice.words)}
        onAction={() => onSelect(choice)}
      />
    ));
  if (open !== null) return renderChoices(open);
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
            <IconItem key={offer.act.id} offer={offer} onSelect={onSelect} />
          ))}
        </AriaMenuSection>
      )}
      {offers
        .filter((offer) => !icons.includes(offer))
        .map((offer) =>
          offer.act.isInline ? (
            renderChoices(offer)
          ) : (
            <ActionItem key={offer.act.id} offer={offer} onOpen={onOpen} onSelect={onSelect} />
          ),
        )}
    </>
  );
}
