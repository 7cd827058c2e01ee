// The types that most of the console's modules use, so that each need not import them.

type Item = import('../shared/wire.js').Item;
type T = import('../shared/wire.js').T;
type State = import('../shared/store.js').State;
type I18n = import('../shared/i18n.js').I18n;
type Children = import('preact').ComponentChildren;
type Desk = import('./state/context.js').Desk;
type Act = import('./state/acts.js').Act;
type ButtonProps = import('./components/button.jsx').ButtonProps;
type Definition = import('./prepare/item_draft.js').Definition;
type CardList = import('./cards/card_list.js').CardList;
type StartPage = import('./start/start_state.js').StartPage;
type Listed = import('./start/admin_api.js').Listed;
