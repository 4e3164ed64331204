package import QuorumCore

package typealias ProjectID = Identifier<Project>
package typealias SourceID = Identifier<Source>
package typealias ChunkID = Identifier<Chunk>
package typealias AssignmentID = Identifier<Assignment>
package typealias VersionID = Identifier<DatasetVersion>
package typealias JobID = Identifier<Job>
package typealias AdjudicationID = Identifier<Adjudication>
package typealias TaskGroupID = Identifier<TaskGroup>
package typealias GroupActionID = Identifier<GroupActionRecord>
package typealias InvitationID = Identifier<Invitation>
package typealias APITokenID = Identifier<APIToken>
package typealias UploadID = Identifier<Upload>
package typealias ConnectedIdentityID = Identifier<ConnectedIdentity>
