import { h } from "../../lib/preact.js";
import { Form, List, OperationsPage, Remove, useLive } from "../parts/operations.tsx";
import { isGuardian } from "../server/permissions.ts";
import { add, fetchDirectory, remove, update } from "../server/users.ts";

/** permissions has the name of each sum of permissions. */
const permissions = ["none", "alter", "write", "write, alter", "read", "read, alter", "read, write", "read, write, alter"];

/** UsersPage shows users, groups and their permissions. Guardians can change them. */
export function UsersPage() {
  const live = useLive(fetchDirectory, 10);
  const { value, act } = live;
  const [users, groups] = [value?.users.map((u) => u.name) ?? [], value?.groups.map((g) => g.name) ?? []];
  const item = (text: string, owner: string, drop: () => Promise<unknown>) => (
    <span class="item">
      {text}
      {isGuardian.value && (
        <button aria-label={`Remove ${text} from ${owner}`} onClick={() => confirm(`Remove ${text} from ${owner}?`) && act(drop)}>
          ×
        </button>
      )}
    </span>
  );
  const setPassword = (user: string, password: string) =>
    users.includes(user) ? update("User", user, { set: { password } }) : Promise.reject(new Error(`There is no user ${user}.`));
  const removal = (kind: "User" | "Group", name: string) =>
    isGuardian.value &&
    name !== (kind === "User" ? "groot" : "guardians") && (
      <Remove name={name} effect="This cannot be undone." remove={() => act(() => remove(kind, name))} />
    );
  const userRows = value?.users.map(({ name, groups }) => [
    name,
    groups?.map((g) => item(g.name, name, () => update("User", name, { remove: { groups: [g] } }))),
    removal("User", name),
  ]);
  const groupRows = value?.groups.map(({ name, rules }) => [
    name,
    name === "guardians"
      ? "everything"
      : rules?.map((r) =>
          item(`${r.predicate}: ${permissions[r.permission]}`, name, () => update("Group", name, { remove: { rules: [r.predicate] } })),
        ),
    removal("Group", name),
  ]);
  if (value === null)
    return (
      <OperationsPage title="Users" live={live}>
        <p class="panel notice">The database has no access control, and so no users. The flag --access turns it on.</p>
      </OperationsPage>
    );
  return (
    <OperationsPage title="Users" live={live}>
      <List title="Users" columns={["Name", "Groups", "Action"]} rows={userRows} empty="None.">
        {isGuardian.value ? (
          [
            <Form
              action="Add user"
              act={act}
              fields={[
                ["Name", ""],
                ["Password", ""],
              ]}
              change={(name, password) => add("User", { name, password })}
            />,
            <Form
              action="Add to group"
              act={act}
              fields={[
                ["User", ["", ...users]],
                ["Group", ["", ...groups]],
              ]}
              change={(user, name) => update("User", user, { set: { groups: [{ name }] } })}
            />,
            <Form
              action="Set password"
              act={act}
              fields={[
                ["User", ""],
                ["Password", ""],
              ]}
              change={setPassword}
            />,
          ]
        ) : (
          <p class="notice dim">Only guardians see and change other users.</p>
        )}
      </List>
      <List title="Groups" columns={["Name", "Permissions", "Action"]} rows={groupRows} empty="None.">
        {isGuardian.value && [
          <Form action="Add group" act={act} fields={[["Name", ""]]} change={(name) => add("Group", { name })} />,
          <Form
            action="Set permission"
            act={act}
            fields={[
              ["Group", ["", ...groups]],
              ["Predicate", "name, or dgraph.all"],
              ["Permission", ["", ...permissions.slice(1)]],
            ]}
            change={(group, predicate, sum) =>
              update("Group", group, { set: { rules: [{ predicate, permission: permissions.indexOf(sum) }] } })
            }
          />,
        ]}
      </List>
    </OperationsPage>
  );
}
