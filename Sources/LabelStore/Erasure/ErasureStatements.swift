/// SQL that deletes the chunks marked by an erasure and all rows that depend on them, in foreign key order.
enum ErasureStatements {
    /// Selects the tasks of the chunks marked by erasure `$1`.
    static let tasks = "SELECT t.id FROM chunk c JOIN task t ON t.chunk = c.id WHERE c.erasure = $1"
    private static let annotations = "SELECT a.id FROM annotation a WHERE a.task IN (\(tasks))"
    private static let adjudications = "SELECT d.id FROM adjudication d WHERE d.task IN (\(tasks))"
    private static let predictions = "SELECT p.id FROM prediction p WHERE p.task IN (\(tasks))"

    /// Selects the versions that lose examples.
    static let versions = "SELECT e.version FROM version_example e WHERE e.task IN (\(tasks))"

    /// Selects the split groups that lose examples, with their versions.
    static let groups = "SELECT DISTINCT e.version, e.group_name FROM version_example e WHERE e.task IN (\(tasks))"
    /// Deletes group `$2` from version `$1` if it has no examples left, because its name may identify a person.
    static let removeGroup = """
        DELETE FROM version_group WHERE version = $1 AND group_name = $2
        AND NOT EXISTS (SELECT 1 FROM version_example e WHERE e.version = $1 AND e.group_name = $2)
        """

    /// Selects the task groups that lose members.
    static let taskGroups = """
        SELECT DISTINCT m.task_group FROM task_group_member m WHERE m.task IN (\(tasks))
        """
    /// Bumps the revision of task group `$1`, and dissolves it if it is unsettled and has fewer than two tasks left.
    static let shrinkTaskGroup = [
        """
        UPDATE task_group SET revision = revision + 1, state = CASE
            WHEN state IN ('proposed', 'confirmed')
                AND (SELECT COUNT(*) FROM task_group_member m WHERE m.task_group = task_group.id) < 2
            THEN 'dissolved' ELSE state END
        WHERE id = $1
        """,
        """
        DELETE FROM task_group_member WHERE task_group = $1
        AND (SELECT g.state FROM task_group g WHERE g.id = $1) = 'dissolved'
        """,
    ]

    static let all = [
        // A filter may quote the content or name the speaker.
        "UPDATE version SET task_filter = '{}' WHERE task_filter IS NOT NULL AND id IN (\(versions))",
        "DELETE FROM version_vote WHERE annotation IN (\(annotations))",
        "DELETE FROM version_adjudication WHERE adjudication IN (\(adjudications))",
        "DELETE FROM version_prediction WHERE prediction IN (\(predictions))",
        "DELETE FROM version_example WHERE task IN (\(tasks))",
        // An expert's label or note on a group may quote the content or name the speaker.
        """
        UPDATE group_act SET label = CASE WHEN label IS NULL THEN NULL ELSE '' END, note = ''
        WHERE id IN (SELECT d.group_act FROM adjudication d WHERE d.task IN (\(tasks)))
            OR id IN (SELECT m.act FROM group_act_move m WHERE m.task IN (\(tasks)))
            OR task_group IN (SELECT m.task_group FROM task_group_member m WHERE m.task IN (\(tasks)))
        """,
        // An allocation by speaker group holds the speaker's name.
        """
        UPDATE allocation SET value = '', ended_at = (SELECT e.created_at FROM erasure e WHERE e.id = $1)
        WHERE basis = 'group' AND project = (SELECT e.project FROM erasure e WHERE e.id = $1 AND e.kind = 'speaker')
            AND value IN (SELECT COALESCE(c.group_name, s.group_name) FROM chunk c JOIN source s ON s.id = c.source
                          WHERE c.erasure = $1)
        """,
        "DELETE FROM task_group_member WHERE task IN (\(tasks))",
        "DELETE FROM group_act_move WHERE task IN (\(tasks))",
        "DELETE FROM acceptance_task WHERE task IN (\(tasks))",
        "DELETE FROM gold_answer WHERE annotation IN (\(annotations))",
        "DELETE FROM gold WHERE task IN (\(tasks))",
        "DELETE FROM adjudication_error WHERE adjudication IN (\(adjudications))",
        // Rows of `replaced_label` and `spot_check` follow their adjudication or task by cascade.
        "DELETE FROM adjudication WHERE task IN (\(tasks))",
        "DELETE FROM consensus WHERE task IN (\(tasks))",
        "DELETE FROM uncounted_answer WHERE task IN (\(tasks))",
        "DELETE FROM answer_return WHERE task IN (\(tasks))",
        "DELETE FROM annotation WHERE task IN (\(tasks))",
        "DELETE FROM assignment WHERE task IN (\(tasks))",
        "DELETE FROM prediction WHERE task IN (\(tasks))",
        "DELETE FROM flag_comment WHERE flag IN (SELECT f.id FROM flag f WHERE f.task IN (\(tasks)))",
        "DELETE FROM flag WHERE task IN (\(tasks))",
        "DELETE FROM answer_reader WHERE task IN (\(tasks))",
        "DELETE FROM task WHERE id IN (\(tasks))",
        "DELETE FROM chunk WHERE erasure = $1",
    ]
}
