// Generated from server/record/state/deeds.cpp by `node web/build/command_types.mjs`. Do not edit.

/** The members that each command takes. */
// prettier-ignore
interface CommandMembers {
  open: 'item' | 'round';
  close: 'item' | 'round' | 'present';
  reveal: 'item' | 'round';
  hide: 'item' | 'round';
  show: 'item' | 'view' | 'round' | 'option' | 'qr' | 'page' | 'face' | 'order' | 'lang' | 'theme' | 'corner' | 'question';
  freeze: never;
  thaw: never;
  countdown: 'item' | 'seconds' | 'then';
  round: 'item';
  add: 'what' | 'after';
  replace: 'item' | 'what';
  amend: 'item' | 'option' | 'text' | 'what' | 'changes_meaning';
  remove: 'item';
  void: 'item' | 'round' | 'option' | 'text' | 'then' | 'what';
  restore: 'item' | 'round' | 'option';
  agenda: 'what';
  move: 'item' | 'after';
  lock: 'since';
  unlock: never;
  exclude: 'item' | 'round' | 'since';
  cover: 'item' | 'word' | 'text' | 'mode';
  uncover: 'item' | 'word';
  hands: 'item' | 'option' | 'count' | 'mode';
  archive: never;
  unarchive: never;
  project: 'item' | 'round' | 'option' | 'base' | 'set' | 'was';
  categorise: 'item' | 'round' | 'options' | 'category';
  questions: 'mode';
  moderate: 'question' | 'state';
  cards: 'count' | 'group';
  reissue: 'card';
  revoke: 'card';
  tiebreak: 'item' | 'round' | 'options' | 'mode' | 'text';
  chart: 'item' | 'chart';
  reset: never;
  update: 'item' | 'what';
  role: 'item' | 'role' | 'option';
  limit: 'item' | 'round' | 'min' | 'max';
  register: 'base' | 'set';
  sort: 'item' | 'round' | 'options' | 'what';
  retitle: 'item' | 'round' | 'what';
  flipchart: 'item' | 'round' | 'options' | 'what';
  pile: 'item' | 'round' | 'pile' | 'state' | 'count' | 'papers';
  paper: 'item' | 'round' | 'mode';
  card_mode: 'card' | 'mode';
  hide_request: 'item' | 'word' | 'state';
  attendance: 'item' | 'round' | 'present' | 'text';
  discard: 'item' | 'round';
  agree: 'item' | 'round' | 'what';
  draft: 'item' | 'round' | 'what';
}

export type CommandName = keyof CommandMembers;
type MemberName = CommandMembers[CommandName];
type MemberValue<Member> = Member extends 'item' ? string : unknown;

/** A command of one of these names. The members of other commands must be absent. */
export type Act<Name extends CommandName = CommandName> = Name extends unknown
  ? { do: Name } & { [Member in MemberName]?: Member extends CommandMembers[Name] ? MemberValue<Member> : undefined }
  : never;
