export const GroupsView = () => null;
