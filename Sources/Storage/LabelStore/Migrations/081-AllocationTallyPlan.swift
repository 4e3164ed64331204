extension Schema {
    /// Makes PostgreSQL's triggers find an answer's task by its ID.
    ///
    /// The unary plus hides the index of allocated tasks. Until the statistics knew of a new allocation, the planner
    /// took that index for empty, and every answer in any project read all of it.
    static func v81AllocationTallyPlan(_ dialect: Dialect) -> [String] {
        v34Allocations(dialect).filter { $0.hasPrefix("CREATE FUNCTION allocation_tally_") }.map {
            $0.replacing("CREATE FUNCTION", with: "CREATE OR REPLACE FUNCTION")
                .replacing("t.allocation <> 0", with: "+t.allocation <> 0")
        }
    }
}
